// The outbox's items and drafts in IndexedDB. A member's fields are encrypted with a key that only their own pages are given.
"use strict";
const outboxStore = (() => {
  const { user, userId, key } = document.querySelector("#outbox").dataset;
  const UNSENT = "boucle:unsent"; // localStorage flag, which app.js and accounts/leaving.js can read synchronously
  const DRAFT = "draft:"; // starts the `user` of a draft, so that no page sends it, even one saved by an earlier release

  // Version 7, which sorts by time. `crypto.randomUUID` does not exist over plain HTTP.
  function makeUuid() {
    const random = Array.from(crypto.getRandomValues(new Uint8Array(9)), byte => byte.toString(16).padStart(2, "0")).join("");
    return `${Date.now().toString(16).padStart(12, "0")}7${random.slice(0, 3)}8${random.slice(3)}`.replace(/(.{8})(.{4})(.{4})(.{4})/, "$1-$2-$3-$4-");
  }

  const open = (name, table, keyPath) => new Promise((done, fail) => {
    const request = indexedDB.open(name, 1);
    request.onupgradeneeded = () => request.result.createObjectStore(table, { keyPath });
    request.onsuccess = () => done(Object.assign(request.result, { onversionchange() { this.close(); } })); // signing out deletes it
    request.onerror = () => fail(request.error);
  });

  const transact = (database, act) => new Promise((done, fail) => {
    const [table] = database.objectStoreNames;
    const transaction = database.transaction(table, "readwrite", { durability: "strict" });
    const request = act(transaction.objectStore(table));
    transaction.oncomplete = () => done(request.result);
    transaction.onabort = () => fail(transaction.error);
  });

  const database = open("boucle-outbox", "items", "key");
  let legacyCount = 0;

  async function use(act) {
    return transact(await database, items => {
      const request = act(items);
      // Inside the transaction, because the page may be closed right after it.
      items.count().onsuccess = ({ target }) => (target.result + legacyCount ? localStorage.setItem(UNSENT, "1") : localStorage.removeItem(UNSENT));
      return request;
    });
  }

  // `crypto.subtle` does not exist over plain HTTP, where fields are stored as they are.
  const secret = key && crypto.subtle?.importKey("raw", Uint8Array.from(atob(key), one => one.charCodeAt(0)), "AES-GCM", false, ["encrypt", "decrypt"]);
  const decrypt = async (iv, data) => JSON.parse(new TextDecoder().decode(await crypto.subtle.decrypt({ name: "AES-GCM", iv }, await secret, data)));

  async function put(item) {
    const { key, user, files, ...content } = item;
    let row = item;
    if (user && secret) {
      const iv = crypto.getRandomValues(new Uint8Array(12));
      const data = await crypto.subtle.encrypt({ name: "AES-GCM", iv }, await secret, new TextEncoder().encode(JSON.stringify(content)));
      row = { key, user, files, iv, data };
    }
    await use(items => items.put(row));
  }

  // Earlier releases kept log entries in a database of their own, ballots in localStorage, and other forms in
  // sessionStorage.
  async function importLegacyItems() {
    const ballots = JSON.parse(localStorage.getItem("boucle:part:waiting") || "[]"), start = Date.now() - ballots.length;
    for (const [index, { url, body }] of ballots.entries()) {
      await put({ key: makeUuid(), user: "", at: start + index, url, page: url, label: "", fields: [...new URLSearchParams(body)], files: [] });
    }
    localStorage.removeItem("boucle:part:waiting");
    for (const { url, page, body, label } of JSON.parse(sessionStorage.getItem(`boucle:writes:${userId}`) || "[]")) {
      if (url) await put({ key: makeUuid(), user, at: Date.now(), url, page, label, fields: [...new URLSearchParams(body)], files: [] });
    }
    sessionStorage.removeItem(`boucle:writes:${userId}`);
    if (!localStorage.getItem(UNSENT)) return;
    const old = await open("boucle-log", "lines", "uid");
    const rows = await transact(old, lines => lines.getAll());
    legacyCount = rows.length;
    for (const row of rows.filter(one => one.reader === user)) {
      const line = row.line || await decrypt(row.iv, row.hidden).catch(() => null);
      if (!line) continue;
      const fields = Object.entries({ ...line, uid: row.uid }).flatMap(([name, values]) => [values].flat().map(value => [name, value]));
      await put({ key: row.uid, user, at: row.order, url: row.log, page: row.log, label: line.text, isEditable: true, fields, files: [] });
      await transact(old, lines => lines.delete(row.uid));
      legacyCount -= 1;
    }
    old.close();
  }

  const imported = importLegacyItems().catch(() => {});

  const read = ({ iv, data, ...row }) => (data ? decrypt(iv, data).then(content => ({ ...row, ...content }), () => null) : row);
  const readAll = async rows => (await Promise.all(rows.map(read))).filter(Boolean);

  // Returns the items that this page may send, and how many belong to somebody else.
  async function list() {
    await imported;
    const rows = (await use(items => items.getAll())).filter(row => !row.user?.startsWith(DRAFT));
    const own = await readAll(rows.filter(row => !row.user || row.user === user));
    return { own, others: rows.length - own.length + legacyCount };
  }

  const putDraft = draft => put({ ...draft, user: DRAFT + user });
  const listDrafts = async () => readAll((await use(items => items.getAll())).filter(row => row.user === DRAFT + user));

  return { put, list, putDraft, listDrafts, makeUuid, delete: key => use(items => items.delete(key)) };
})();
