// Copies, prints, and moves through a sheet with the Enter key.
{
  // A button with `data-copy` copies this text, and then shows its `data-copied` for a moment.
  async function copyFrom(button: HTMLElement, text: string): Promise<void> {
    const { textContent: label, dataset } = button;
    try {
      await navigator.clipboard.writeText(text);
    } catch {
      // Without HTTPS there is no clipboard, so the person copies from a dialog.
      return void prompt(label ?? '', text);
    }
    if (!dataset['copied'] || label === dataset['copied']) return;
    button.textContent = dataset['copied'];
    setTimeout(() => (button.textContent = label), 2_000);
  }

  document.addEventListener('click', (event) => {
    const button = event.target as HTMLElement;
    if (button.dataset['copy']) void copyFrom(button, button.dataset['copy']);
  });

  document.addEventListener('click', (event) => {
    if ((event.target as Element).closest?.('[data-print]')) print();
  });

  // In a long form of figures, Enter goes on to the next field, as in a spreadsheet. In the last one it sends the form.
  document.addEventListener('keydown', (event) => {
    if (event.key !== 'Enter') return;
    const fields = [...document.querySelectorAll<HTMLElement>('[enterkeyhint=next]')];
    const next = fields.find((_field, index) => fields[index - 1] === event.target);
    if (!next) return;
    event.preventDefault();
    next.focus();
  });
}
