// Load the interactive map on demand, so that pages stay light.
(function () {
  'use strict';
  if (window.boucleMap) return;
  const loading = new Map();

  function load(tag, attributes) {
    const url = attributes.src || attributes.href;
    if (!loading.has(url)) {
      loading.set(url, new Promise((onload, reject) => {
        const onerror = () => { loading.delete(url); reject(); };
        document.head.append(Object.assign(document.createElement(tag), attributes, { onload, onerror }));
      }));
    }
    return loading.get(url);
  }

  // Replace the element `old` with a map, then call `ready` with the map and its helper functions.
  window.boucleMap = function (holder, old, ready, failed) {
    const data = holder.dataset;
    Promise.all([
      fetch(data.outline).then(response => response.json()),
      ...data.script.split(' ').map(src => load('script', { src })),
      ...data.styles.split(' ').map(href => load('link', { rel: 'stylesheet', href }))
    ]).then(([ground]) => ready(window.boucleLeaflet(data, old, ground))).catch(failed);
  };

  // The buttons of `moving.html`. A live page replaces them, so the document listens.
  document.documentElement.classList.add('has-moving-maps');
  document.addEventListener('click', event => {
    const button = event.target.closest('.moving button');
    if (!button) return;
    const holder = button.parentNode, svg = holder.previousElementSibling;
    button.disabled = true;
    window.boucleMap(holder, svg, shown => { shown.copyMarks(svg); holder.remove(); }, () => { button.disabled = false; });
  });
})();
