// Ticks many boxes at once, without asking the server.
{
  // "Select all" and "Select none" have `data-ticks` if all rows of their table are on the page.
  document.addEventListener('click', (event) => {
    const link = (event.target as Element).closest?.<HTMLElement>('[data-ticks]');
    const table = link?.closest('table');
    if (!link || !table) return;
    event.preventDefault();
    const isTicked = link.dataset['ticks'] === 'all';
    for (const box of table.querySelectorAll<HTMLInputElement>('.pick input')) box.checked = isTicked;
    // The style sheet now shows the opposite link in its place.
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
