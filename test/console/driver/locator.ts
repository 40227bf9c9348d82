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

const fields = 'input, select, textarea, output, [aria-label], [aria-labelledby]';

const select = (root: Element, selector: string): Element[] =>
  selector.startsWith('+ ')
    ? [root.nextElementSibling ?? []].flat().filter((next) => next.matches(selector.slice(2)))
    : [...root.querySelectorAll(selector)];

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
    const fits = (one: Element) =>
      (includeHidden || isVisible(one)) && (name === undefined || matches(nameOf(one), name, exact));
    return this.within(`${role} ${name ?? ''}`, (root) => ofRole(root, role).filter(fits));
  }

  getByLabel(label: Text, { exact }: { exact?: boolean } = {}) {
    const fits = (one: Element) => labelsOf(one).some((text) => matches(text, label, exact));
    return this.within(`label ${label}`, (root) => select(root, fields).filter(fits));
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
    const fits = (one: Element) =>
      (hasText === undefined || matches(one.textContent, hasText)) && (!inner || inner.find(one).length > 0);
    return this.narrowed(`with ${hasText ?? inner?.description}`, (all) => all.filter(fits));
  }

  first = () => this.nth(0);
  last = () => this.nth(-1);
  nth = (place: number) => this.narrowed(`number ${place}`, (all) => [all.at(place) ?? []].flat());
  all = async () => this.found.map((_, place) => this.nth(place));

  count = async () => this.found.length;
  innerText = async () => shownText(this.one);
  allInnerTexts = async () => this.found.map(shownText);
  textContent = async () => this.one.textContent;
  allTextContents = async () => this.found.map(({ textContent }) => textContent);
  getAttribute = async (name: string) => this.one.getAttribute(name);
  inputValue = async () => this.one.value;
  isChecked = async () => this.one.checked;

  /** Without scripts, a page does not change by itself, so there is nothing to wait for. */
  async waitFor({ state = 'visible' }: { state?: 'visible' | 'attached' | 'detached' } = {}) {
    if (state !== 'detached') return void (state === 'visible' ? this.visible : this.one);
    if (this.found.length > 0) throw this.failure('is still there');
  }

  async click() {
    const target = this.usable.closest('a[href], button, input, label, summary');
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
    const form = this.usable.form!;
    await this.tab.submit(form, fieldsIn(form).find(isSubmitButton));
  }

  async fill(value: string) {
    const field = this.usable;
    const maxLength = Number(field.getAttribute('maxlength') ?? Infinity);
    if (field.matches('input, textarea') && !field.hasAttribute('readonly')) field.value = value.slice(0, maxLength);
    if (field.value !== value) throw this.failure(`does not take "${value}"`);
  }

  check = async () => void (this.usable.checked = true);
  uncheck = async () => void (this.usable.checked = false);
  setInputFiles = async (files: Upload | Upload[]) => void chosenFiles.set(this.one, [files].flat());

  async selectOption(wanted: string | { label: string } | { index: number }) {
    // A list with one option is shown as its text, followed by a hidden field with its value.
    const field = this.usable;
    const only = field.matches('.only') && [
      { value: field.nextElementSibling?.getAttribute('value'), textContent: field.value, selected: true },
    ];
    const option = (only || [...field.options]).find(({ value, textContent }, place) => {
      if (typeof wanted === 'string') return [value, oneLine(textContent)].includes(wanted);
      return 'index' in wanted ? place === wanted.index : oneLine(textContent) === wanted.label;
    });
    if (!option) throw this.failure(`has no option ${JSON.stringify(wanted)}`);
    option.selected = true;
  }

  private within(step: string, find: Find): HttpLocator {
    return this.narrowed(step, (all) => [...new Set(all.flatMap(find))]);
  }

  private narrowed(step: string, narrow: (all: Element[]) => Element[]): HttpLocator {
    return new HttpLocator(this.tab, (root) => narrow(this.find(root)), `${this.description} > ${step.trim()}`);
  }

  private get found(): Element[] {
    return this.find(this.tab.root);
  }

  private get one(): Element {
    const { found } = this;
    if (found.length !== 1) throw this.failure(`is found ${found.length} times`);
    return found[0]!;
  }

  private get visible(): Element {
    const { one } = this;
    if (!isVisible(one)) throw this.failure('is hidden or folded away');
    return one;
  }

  private get usable(): Element {
    const { visible } = this;
    if (visible.matches(':disabled')) throw this.failure('is disabled');
    return visible;
  }

  private failure(why: string): Error {
    return new Error(
      `"${this.description}" ${why}. ${this.tab.url()} shows:\n${shownText(this.tab.root).slice(0, 3_000)}`,
    );
  }
}
