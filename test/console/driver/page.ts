// What specs may do with a page. It is a part of Playwright's API, so a spec reads the same over HTTP and in a browser.

/** A text matches if it is a part of what is shown, in any case. With `exact`, it has to be all of it. */
export type Text = string | RegExp;

export type Role =
  | 'alert'
  | 'button'
  | 'cell'
  | 'checkbox'
  | 'combobox'
  | 'dialog'
  | 'group'
  | 'heading'
  | 'img'
  | 'link'
  | 'listitem'
  | 'main'
  | 'navigation'
  | 'radio'
  | 'row'
  | 'status'
  | 'table'
  | 'textbox';

export interface Filter {
  readonly hasText?: Text;
  readonly has?: Locator;
}

export interface Upload {
  readonly name: string;
  readonly mimeType: string;
  readonly buffer: Buffer;
}

export interface Finder {
  getByRole(role: Role, options?: { name?: Text; exact?: boolean; includeHidden?: boolean }): Locator;
  getByLabel(label: Text, options?: { exact?: boolean }): Locator;
  getByText(text: Text, options?: { exact?: boolean }): Locator;
  /** By a CSS selector, for what has no role, label or text of its own. */
  locator(selector: string, filter?: Filter): Locator;
}

/** Finds its elements anew each time it is used. What reads or changes one element fails if it finds none or several. */
export interface Locator extends Finder {
  filter(filter?: Filter): Locator;
  first(): Locator;
  last(): Locator;
  nth(place: number): Locator;
  all(): Promise<Locator[]>;

  /** Fails unless the element is in this state; by default, visible. */
  waitFor(options?: { state?: 'visible' | 'attached' | 'detached' }): Promise<void>;
  count(): Promise<number>;
  isVisible(): Promise<boolean>;
  innerText(): Promise<string>;
  allInnerTexts(): Promise<string[]>;
  textContent(): Promise<string | null>;
  allTextContents(): Promise<string[]>;
  getAttribute(name: string): Promise<string | null>;
  inputValue(): Promise<string>;
  isChecked(): Promise<boolean>;

  click(): Promise<void>;
  press(key: 'Enter'): Promise<void>;
  fill(value: string): Promise<void>;
  check(): Promise<void>;
  uncheck(): Promise<void>;
  selectOption(option: string | { label: string } | { index: number }): Promise<unknown>;
  setInputFiles(files: Upload | Upload[]): Promise<void>;
}

export interface Page extends Finder {
  goto(url: string): Promise<{ status(): number } | null>;
  reload(): Promise<unknown>;
  goBack(): Promise<unknown>;
  url(): string;
  content(): Promise<string>;
}
