// Changes the figures in fields without asking the server.
{
  /** Returns the number in a field, or NaN for a text that only the server can read, such as "1,250". */
  const readFigure = ({ value, defaultValue, dataset: { figure } }: HTMLInputElement): number => {
    if (figure && value === defaultValue) return Number(figure);
    // The pattern accepts any number of decimals but three, which could be thousands.
    return /^\d*([.,](\d\d?|\d{4,}))?$/.test(value.trim()) ? Number(value.replace(',', '.')) : NaN;
  };

  /** Writes a number for a field. Three decimals would look like thousands, so a zero is added to them. */
  const writeFigure = (figure: number): string =>
    figure
      .toLocaleString(document.documentElement.lang, {
        useGrouping: false,
        maximumFractionDigits: 6,
        numberingSystem: 'latn',
      })
      .replace(/\D\d{3}$/, '$&0');

  // The + and − buttons count here, so that no tap waits for the server. `data-count` is the step, and `data-whole` leads
  // to whole steps. The server is then asked only for the price.
  document.addEventListener('click', (event) => {
    const button = (event.target as Element).closest?.<HTMLElement>('[data-count]');
    const field = button?.parentElement?.querySelector('input');
    if (!button || !field || Number.isNaN(readFigure(field))) return;
    const step = Number(button.dataset['count']);
    const steps = readFigure(field) / step;
    // With `data-whole`, the result is a multiple of the step. 1e-7 makes up for rounding errors, as in 0.3 / 0.1.
    const stepsBefore = 'whole' in button.dataset ? Math.floor(steps + 1e-7) : steps;
    const figure = (stepsBefore + 1) * step;
    field.value = figure > 0 ? writeFigure(figure) : '';
    // A product can have a second field for a maximum. It is cleared if the quantity is zero or reaches that maximum.
    const maximumField = field.closest('.product')?.querySelector<HTMLInputElement>('[data-most]');
    if (maximumField && (figure <= 0 || readFigure(maximumField) <= figure)) maximumField.value = '';
    if (button instanceof HTMLAnchorElement) {
      const parameters = new URLSearchParams(button.search);
      parameters.set('quantity', field.value);
      return button.setAttribute('href', `?${parameters}`);
    }
    event.preventDefault();
    field.dispatchEvent(new Event('change', { bubbles: true }));
  });

  // A figure that is filled in for one choice, such as a member, follows that choice until the person types another one.
  document.addEventListener('change', (event) => {
    const { form, name: changed, value: choice } = event.target as HTMLSelectElement;
    if (!form) return;
    for (const { value } of form.querySelectorAll<HTMLInputElement>('[name=expected]')) {
      const { name, by, figures } = JSON.parse(value) as { name: string; by?: string; figures: Record<string, string> };
      const field = form.elements.namedItem(name) as HTMLInputElement;
      if (by === changed && field.defaultValue)
        field.defaultValue = Number(figures[choice]) ? writeFigure(Number(figures[choice])) : '';
    }
  });
}
