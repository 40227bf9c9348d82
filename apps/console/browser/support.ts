// Marks the page if the browser has what the other scripts need. Without the mark, they don't run, and the style sheet
// shows the page as it does without scripts.
{
  const hasClasses = ['CSS', 'DOMParser', 'SubmitEvent', 'URLSearchParams'].every((name) => name in window);
  const canSend = 'fetch' in window && 'sendBeacon' in navigator;
  if (hasClasses && canSend && CSS.supports('selector(:not(a, b))'))
    document.documentElement.setAttribute('data-scripted', '');
}
