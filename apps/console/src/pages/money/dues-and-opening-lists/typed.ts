// Reads the fields of a form that is previewed before it is sent.
import type { Refusal } from '@jointly/console-contract';
import { readText } from '../../../forms/form-text';
import type { MemberVisit } from '../../../visit';

/**
 * Converts what a person typed into values for the API. For each field that can't be read, it adds a reason to
 * `refused`.
 */
export class Typed {
  private readonly reasons: Refusal[] = [];

  constructor(
    private readonly visit: MemberVisit,
    private readonly form: FormData,
    private readonly currency: string,
  ) {}

  /** The form with its errors. If this is set as the visit's `refused`, fields keep their texts and show the errors. */
  get refused() {
    return { form: this.form, reasons: this.reasons };
  }

  text(name: string): string {
    return readText(this.form, name).trim();
  }

  /** Reads an amount in the book's currency. Returns undefined if the field is empty or can't be read. */
  money(name: string, isSigned = false) {
    const { currency } = this;
    const amount = this.parse(name, (text) => this.visit.format.read(text, { currency, isSigned }));
    return amount === undefined ? undefined : { amount, currency };
  }

  /** Reads a day as the moment at which it starts or ends. */
  moment(name: string, edge: 'start' | 'end'): string | undefined {
    return this.parse(name, (text) => this.visit.format.moment(text, edge));
  }

  /** Returns the texts of the fields with this prefix. Another form can carry them, to show the preview again. */
  fields(prefix: string): Record<string, string> {
    return Object.fromEntries(
      [...this.form.keys()].filter((name) => name.startsWith(prefix)).map((name) => [name, this.text(name)]),
    );
  }

  /** Undefined if the field is empty or can't be read. In the second case, the reason is added to `refused`. */
  private parse(name: string, read: (text: string) => string | Refusal): string | undefined {
    const text = this.text(name);
    if (!text) return undefined;
    const valueOrRefusal = read(text);
    if (typeof valueOrRefusal !== 'object') return valueOrRefusal;
    this.reasons.push({ ...valueOrRefusal, path: name });
    return undefined;
  }
}
