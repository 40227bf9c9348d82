// Reads the fields of a form that is previewed before it is sent.
import type { Refusal } from '@jointly/console-contract';
import { readText } from '../../../forms/form-text';
import type { MemberVisit } from '../../../visit';

/** The texts of the fields by their names, and their values for the API. What can't be read is in `refused`. */
export class Typed {
  private readonly reasons: Refusal[] = [];

  constructor(
    private readonly visit: MemberVisit,
    private readonly form: FormData,
    private readonly currency: string,
  ) {}

  /** For the visit, so that fields keep their texts and show their errors. */
  get refused() {
    return { form: this.form, reasons: this.reasons };
  }

  text(name: string): string {
    return readText(this.form, name).trim();
  }

  /** Undefined for an empty field. */
  money(name: string) {
    const { currency } = this;
    const amount = this.parse(name, (text) => this.visit.format.read(text, { currency }));
    return amount === undefined ? undefined : { amount, currency };
  }

  moment(name: string, edge: 'start' | 'end'): string | undefined {
    return this.parse(name, (text) => this.visit.format.moment(text, edge));
  }

  /** The texts of the fields whose names have this prefix, for another form that may lead back to the preview. */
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
