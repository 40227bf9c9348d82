// Ticks many boxes at once, without asking the server.
{
  /** The style sheet shows "Select none" in place of "Select all" while all rows are ticked. */
  const updateLinks = (table: Element): void => {
    const areAllTicked = !table.querySelector('.pick input:not(:checked)');
    table.querySelector('th.pick')?.classList.toggle('all-ticked', areAllTicked);
  };

  document.addEventListener('change', ({ target }) => {
    const table = (target as Element).closest('table');
    if (table) updateLinks(table);
  });

  // The text of a button follows the tick beside it, also where the style sheet can't see the tick.
  document.addEventListener('change', ({ target }) => {
    const { form, name, checked } = target as HTMLInputElement;
    if (!form || name !== 'followUp') return;
    for (const text of form.querySelectorAll<HTMLElement>('.if-ticked, .if-unticked'))
      text.hidden = text.matches('.if-ticked') !== checked;
  });

  // "Select all" and "Select none" have `data-ticks` if all rows of their table are on the page.
  document.addEventListener('click', (event) => {
    const link = (event.target as Element).closest?.<HTMLElement>('[data-ticks]');
    const table = link?.closest('table');
    if (!link || !table) return;
    event.preventDefault();
    const isTicked = link.dataset['ticks'] === 'all';
    for (const box of table.querySelectorAll<HTMLInputElement>('.pick input')) box.checked = isTicked;
    updateLinks(table);
    table.querySelector<HTMLElement>(isTicked ? '.select-none' : '.select-all')?.focus();
  });

  // The box `all.<name>` stands for the boxes `<name>` whose values it lists. It ticks them, and follows their ticks.
  // The box `allRows` does so for each box that has a field `ifAll.<name>`.
  document.addEventListener('change', ({ target }) => {
    const { form } = target as HTMLInputElement;
    const boxForAll = form?.querySelector<HTMLInputElement>('[name^="all."], [name="allRows"]');
    if (!form || !boxForAll) return;
    const values = JSON.parse(boxForAll.value) as string[];
    const boxes = [...form.querySelectorAll('input')].filter(({ name, value }) =>
      boxForAll.name === 'allRows'
        ? form.elements.namedItem(`ifAll.${name}`)
        : `all.${name}` === boxForAll.name && values.includes(value),
    );
    if (target === boxForAll) for (const box of boxes) box.checked = boxForAll.checked;
    else if (boxes.some((box) => box === target && !box.checked)) boxForAll.checked = false;
  });
}
