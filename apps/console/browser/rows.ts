// For a form that shows figures while one types, such as a share for each member. The server calculates and reads
// everything, so this script has no rules.
{
  let timer: number | undefined;

  /** Asks for the texts of the form's `output` elements, by their ids. Without a connection there are none. */
  const loadOutputs = (form: HTMLFormElement): Promise<Record<string, string>> => {
    // Of a chosen file, only the name is sent.
    const texts = [...new FormData(form)].map(([name, value]) => [
      name,
      typeof value === 'string' ? value : value.name,
    ]);
    const body = new URLSearchParams([...texts.filter(([, text]) => text), ['ask', 'outputs']]);
    return fetch(form.action, { method: 'post', body })
      .then((answer) => answer.json())
      .catch(() => ({}));
  };

  // Only the outputs are replaced, so the cursor and the chosen files stay.
  document.addEventListener('input', ({ target }) => {
    const { form, type, name } = target as HTMLInputElement;
    const rows = form?.querySelector('.shares, .live');
    const changesShares = !/checkbox|textarea/.test(type) || name.startsWith('rows.');
    if (!form || !rows || !changesShares) return;
    rows.setAttribute('aria-busy', 'true');
    clearTimeout(timer);
    const ownTimer = setTimeout(async () => {
      const texts = await loadOutputs(form);
      if (ownTimer !== timer) return;
      for (const output of form.querySelectorAll('output')) output.value = texts[output.id] ?? '';
      rows.removeAttribute('aria-busy');
    }, 400);
    timer = ownTimer;
  });

  // Several cells that are pasted into any row go to the field `pasted`, and the form comes back with their rows.
  document.addEventListener('paste', (event) => {
    const text = event.clipboardData?.getData('text') ?? '';
    const field = (event.target as Element).closest?.('.shares')?.querySelector('textarea');
    if (!field || field === event.target || !/[\t\n]/.test(text.trim())) return;
    event.preventDefault();
    field.value = text;
    document.getElementById('update')?.click();
  });
}
