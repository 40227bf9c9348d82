// Before Safari 15.4, a submit event does not name the pressed button. This script adds it for the other scripts.
{
  let pressed: HTMLButtonElement | null = null;

  // The Enter key in a field also causes a click, on the form's first button.
  const notePress = ({ target }: Event): void => {
    pressed = (target as Element).closest?.('button');
    setTimeout(() => (pressed = null));
  };

  const addSubmitter = (event: SubmitEvent): void => {
    if (!event.submitter && pressed?.form === event.target)
      Object.defineProperty(event, 'submitter', { value: pressed });
  };

  addEventListener('click', notePress, { capture: true });
  addEventListener('submit', addSubmitter, { capture: true });
}
