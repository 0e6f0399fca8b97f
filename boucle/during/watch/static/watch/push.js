// Offers notifications where the browser has them, and sends its subscription with the sign-up form.
(function () {
  'use strict';
  const box = document.getElementById('push');
  if (!box || !navigator.serviceWorker || !window.PushManager) return;
  const button = box.querySelector('button');
  box.hidden = false;
  button.addEventListener('click', async () => {
    try {
      // First, since Safari only asks during the press itself.
      if (await Notification.requestPermission() !== 'granted') throw new Error('denied');
      const registration = await navigator.serviceWorker.register(box.dataset.worker);
      for (let waited = 0; !registration.active && waited < 100; waited++) await new Promise(done => setTimeout(done, 100));
      const subscribe = () => registration.pushManager.subscribe({ userVisibleOnly: true, applicationServerKey: box.dataset.key });
      const subscription = await subscribe().catch(async error => {
        // The browser refuses while it holds a subscription made with the site's former key.
        if (error.name !== 'InvalidStateError') throw error;
        await (await registration.pushManager.getSubscription()).unsubscribe();
        return subscribe();
      });
      button.form.elements.push.value = JSON.stringify(subscription);
      button.form.submit();
    } catch {
      box.querySelector('[role=alert]').hidden = false;
    }
  });
})();
