// The one button of a list's preview. See parts/lists/next-step.tsx.
{
  // A field with a twin `was.<name>` changes how the list is read. The button then only updates the preview.
  document.addEventListener('input', ({ target }) => {
    const { form, name } = target as HTMLInputElement;
    const button = form?.querySelector<HTMLButtonElement>('[data-update]');
    if (!button || !form?.elements.namedItem(`was.${name}`)) return;
    Object.assign(button, { name: 'ask', value: '{}', formNoValidate: true, textContent: button.dataset['update'] });
  });

  // The button that imports takes the place of the one that confirms. A double click must not press both.
  document.addEventListener('click', (event) => {
    if (event.detail > 1 && (event.target as Element).closest('[data-update]')) event.preventDefault();
  });

  // The next preview has its open questions at the top.
  document.addEventListener('submit', ({ submitter }) => {
    if (submitter?.matches('.pinned :not([data-update]), [data-most-bytes] *')) scrollTo(0, 0);
  });
}
