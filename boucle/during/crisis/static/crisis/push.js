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
      await navigator.serviceWorker.register(box.dataset.worker);
      const registration = await navigator.serviceWorker.ready;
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
