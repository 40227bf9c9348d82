import { fieldsIn, type Element } from './dom';
import { chosenFiles, isSubmitButton } from './form';
import type { Filter, Locator, Role, Text, Upload } from './page';
import { isVisible, labelsOf, matches, nameOf, ofRole, oneLine, shownText, withText } from './reading';

/** The page in which elements are found. */
export interface Tab {
  readonly root: Element;
  url(): string;
  follow(link: Element): Promise<void>;
  submit(form: Element, pressed: Element | undefined): Promise<void>;
}

type Find = (root: Element) => Element[];

const labelledSelector = 'input, select, textarea, output, [aria-label], [aria-labelledby]';

/**
 * Finds the descendants that match a CSS selector. As in Playwright, "+ p" stands for the next sibling if it is a `p`.
 */
function select(root: Element, selector: string): Element[] {
  if (!selector.startsWith('+ ')) return [...root.querySelectorAll(selector)];
  const sibling = root.nextElementSibling;
  return sibling?.matches(selector.slice(2)) ? [sibling] : [];
}

type Option = { readonly value: string | null | undefined; readonly textContent: string; selected: boolean };

/** The console shows a list with only one option as a text, followed by a hidden field with its value. */
function listOptions(field: Element): Option[] {
  if (!field.matches('.only')) return [...field.options];
  return [{ value: field.nextElementSibling?.getAttribute('value'), textContent: field.value, selected: true }];
}

/** Finds elements in a page that came over HTTP, and does with them what a browser without scripts does. */
export class HttpLocator implements Locator {
  constructor(
    private readonly tab: Tab,
    private readonly find: Find = (root) => [root],
    private readonly description = 'page',
  ) {}

  getByRole(
    role: Role,
    { name, exact, includeHidden }: { name?: Text; exact?: boolean; includeHidden?: boolean } = {},
  ) {
    const fits = (element: Element) =>
      (includeHidden || isVisible(element)) && (name === undefined || matches(nameOf(element), name, exact));
    return this.within(`${role} ${name ?? ''}`, (root) => ofRole(root, role).filter(fits));
  }

  getByLabel(label: Text, { exact }: { exact?: boolean } = {}) {
    const fits = (element: Element) => labelsOf(element).some((text) => matches(text, label, exact));
    return this.within(`label ${label}`, (root) => select(root, labelledSelector).filter(fits));
  }

  getByText(text: Text, { exact }: { exact?: boolean } = {}) {
    return this.within(`text ${text}`, (root) => withText(root, text, exact));
  }

  locator(selector: string, filter?: Filter) {
    const found = this.within(selector, (root) => select(root, selector));
    return filter ? found.filter(filter) : found;
  }

  filter({ hasText, has }: Filter = {}) {
    const inner = has as HttpLocator | undefined;
    const fits = (element: Element) =>
      (hasText === undefined || matches(element.textContent, hasText)) && (!inner || inner.find(element).length > 0);
    return this.narrowed(`with ${hasText ?? inner?.description}`, (elements) => elements.filter(fits));
  }

  first = () => this.nth(0);
  last = () => this.nth(-1);
  nth = (index: number) =>
    this.narrowed(`number ${index}`, (elements) => {
      const element = elements.at(index);
      return element ? [element] : [];
    });
  all = async () => this.found.map((_, place) => this.nth(place));

  count = async () => this.found.length;
  innerText = async () => shownText(this.requireSingle());
  allInnerTexts = async () => this.found.map(shownText);
  textContent = async () => this.requireSingle().textContent;
  allTextContents = async () => this.found.map(({ textContent }) => textContent);
  getAttribute = async (name: string) => this.requireSingle().getAttribute(name);
  inputValue = async () => this.requireSingle().value;
  isVisible = async () => this.found.some(isVisible);
  isChecked = async () => this.requireSingle().checked;

  /** Without scripts, a page does not change by itself, so there is nothing to wait for. */
  async waitFor({ state = 'visible' }: { state?: 'visible' | 'attached' | 'detached' } = {}) {
    if (state === 'visible') this.requireVisible();
    else if (state === 'attached') this.requireSingle();
    else if (this.found.length > 0) throw this.failure('is still there');
  }

  async click() {
    const target = this.requireUsable().closest('a[href], button, input, label, summary');
    if (!target) throw this.failure('does nothing when it is clicked');
    if (target.localName === 'a') return this.tab.follow(target);
    if (target.localName === 'summary') return target.parentElement!.toggleAttribute('open');
    const field = target.localName === 'label' ? target.control! : target;
    if (isSubmitButton(field) && field.form) return this.tab.submit(field.form, field);
    if (field.type !== 'checkbox' && field.type !== 'radio') throw this.failure('needs a script');
    field.checked = field.type === 'radio' || !field.checked;
  }

  /** Enter in a field presses the first button of its form. */
  async press(_key: 'Enter') {
    const form = this.requireUsable().form!;
    await this.tab.submit(form, fieldsIn(form).find(isSubmitButton));
  }

  async fill(value: string) {
    const field = this.requireUsable();
    const maxLength = Number(field.getAttribute('maxlength') ?? Infinity);
    if (field.matches('input, textarea') && !field.hasAttribute('readonly')) field.value = value.slice(0, maxLength);
    if (field.value !== value) throw this.failure(`does not take "${value}"`);
  }

  check = async () => void (this.requireUsable().checked = true);
  uncheck = async () => void (this.requireUsable().checked = false);
  setInputFiles = async (files: Upload | Upload[]) => void chosenFiles.set(this.requireSingle(), [files].flat());

  async selectOption(wanted: string | { label: string } | { index: number }) {
    const option = listOptions(this.requireUsable()).find(({ value, textContent }, place) => {
      if (typeof wanted === 'string') return [value, oneLine(textContent)].includes(wanted);
      return 'index' in wanted ? place === wanted.index : oneLine(textContent) === wanted.label;
    });
    if (!option) throw this.failure(`has no option ${JSON.stringify(wanted)}`);
    option.selected = true;
  }

  private within(step: string, find: Find): HttpLocator {
    return this.narrowed(step, (elements) => [...new Set(elements.flatMap(find))]);
  }

  private narrowed(step: string, narrow: (elements: Element[]) => Element[]): HttpLocator {
    return new HttpLocator(this.tab, (root) => narrow(this.find(root)), `${this.description} > ${step.trim()}`);
  }

  private get found(): Element[] {
    return this.find(this.tab.root);
  }

  private requireSingle(): Element {
    const elements = this.found;
    if (elements.length !== 1) throw this.failure(`is found ${elements.length} times`);
    return elements[0]!;
  }

  private requireVisible(): Element {
    const element = this.requireSingle();
    if (!isVisible(element)) throw this.failure('is hidden or folded away');
    return element;
  }

  private requireUsable(): Element {
    const element = this.requireVisible();
    if (element.matches(':disabled')) throw this.failure('is disabled');
    return element;
  }

  private failure(why: string): Error {
    return new Error(
      `"${this.description}" ${why}. ${this.tab.url()} shows:\n${shownText(this.tab.root).slice(0, 3_000)}`,
    );
  }
}
