// On the sign-in page, delete the offline pages that an earlier session left on this device.
"use strict";
if (window.caches) {
  caches.keys().then(names => names.filter(name => name.startsWith("boucle-own ")).forEach(name => caches.delete(name)));
}
