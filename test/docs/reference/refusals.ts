// Finds the refusals that a mutation can give, by following its code to every rule that it can call.
import { allRefusals } from '@jointly/domain';
import { Closures } from './closures';
import { valuesUsedBy } from './uses';

const codes = new Set(Object.values(allRefusals).flatMap(Object.keys));

/** What a command, an aggregate or a query only lists. It is not run with them. */
const onlyListed = ['steps', 'commands', 'input', 'waitsFor', 'aggregates'];

export class RefusalFinder {
  private readonly closures = new Closures();
  private readonly uses = new Map<unknown, unknown[]>();

  /** @param services the classes whose methods the code may call */
  reachedFrom(starts: readonly unknown[], services: readonly { readonly prototype: object }[] = []): string[] {
    const methods = new Map(services.flatMap(methodsOf));
    const reached = new Set(starts);
    // A set also visits what is added to it meanwhile.
    for (const value of reached) for (const next of this.usedBy(value)) reached.add(methods.get(next) ?? next);
    return [...codes].filter((code) => reached.has(code)).sort();
  }

  close(): void {
    this.closures.close();
  }

  private usedBy(value: unknown): unknown[] {
    if (!this.uses.has(value)) this.uses.set(value, typeof value === 'function' ? this.read(value) : partsOf(value));
    return this.uses.get(value)!;
  }

  private read(code: object): unknown[] {
    // The rule about an officer's own firm tries what follows from a command, and passes on none of its refusals.
    if ((code as { readonly name: string }).name === 'tryOut') return [];
    const outside = this.closures.around(code);
    return [...(outside ? valuesUsedBy(code, outside) : []), ...partsOf({ ...code })];
  }
}

const methodsOf = ({ prototype }: { readonly prototype: object }): [unknown, unknown][] =>
  Object.entries(Object.getOwnPropertyDescriptors(prototype)).map(([name, { value }]) => [`.${name}`, value]);

/** A list of codes says which refusals to look out for, so only its other entries count. */
function partsOf(value: unknown): unknown[] {
  if (Array.isArray(value)) return value.filter((one) => typeof one !== 'string');
  if (!value || Object.getPrototypeOf(value) !== Object.prototype) return [];
  return Object.entries(value).flatMap(([name, part]) => (onlyListed.includes(name) ? [] : [part]));
}
