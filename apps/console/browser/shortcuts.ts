// Copies, prints, and moves through a sheet with the Enter key.
{
  // A button with `data-copy` copies this text, to be pasted elsewhere.
  document.addEventListener('click', (event) => {
    const { copy } = (event.target as HTMLElement).dataset;
    if (copy) void navigator.clipboard.writeText(copy);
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
