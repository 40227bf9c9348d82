// Closes an open menu on Escape, and when the focus leaves it.
{
  const listOpenMenus = () => document.querySelectorAll<HTMLDetailsElement>('details.menu[open]');

  /** The entries of the navigation stand after their `details`, since a wide screen always shows them. */
  const isInside = (menu: Element, target: Node): boolean => {
    const sheet = menu.querySelector('.sheet') ?? menu.nextElementSibling;
    return menu.contains(target) || Boolean(sheet?.contains(target));
  };

  document.addEventListener('keydown', ({ key }) => {
    if (key !== 'Escape') return;
    for (const menu of listOpenMenus()) {
      menu.open = false;
      menu.querySelector('summary')?.focus();
    }
  });

  // `focusout` would close a menu before the click on its entry, in browsers that give a clicked link no focus.
  document.addEventListener('focusin', ({ target }) => {
    for (const menu of listOpenMenus()) if (!isInside(menu, target as Node)) menu.open = false;
  });

  // After the last entry of a page, the Tab key leaves the window.
  addEventListener('blur', () => {
    for (const menu of listOpenMenus()) menu.open = false;
  });
}
