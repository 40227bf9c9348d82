// Reads what a function of the running program can see. Commands are composed of rules at run time, so their source
// alone does not say which rules they have.
import { Session } from 'node:inspector';
import { join } from 'node:path';

type Scopes = readonly { readonly description: string; readonly object: Readonly<Record<string, unknown>> }[];

/** Values pass between the program and its inspector through this global. */
const passed = globalThis as { inspected?: unknown };

const ownCode = join(__dirname, '../../..');

export class Closures {
  private readonly session = new Session();
  private readonly ownScripts = new Set<string>();

  constructor() {
    this.session.connect();
    this.session.on('Debugger.scriptParsed', ({ params: { scriptId, url } }) => {
      if (decodeURI(url).includes(ownCode) && !url.includes('/node_modules/')) this.ownScripts.add(scriptId);
    });
    this.ask('Debugger.enable');
  }

  /**
   * Returns a lookup for the variables that a function closes over. It asks the debugger for the function's hidden
   * property `[[Scopes]]`. The result is undefined for a function of Node or of a package.
   */
  around(code: object): ((name: string) => { readonly value: unknown } | undefined) | undefined {
    passed.inspected = code;
    const { objectId } = this.ask('Runtime.evaluate', { expression: 'inspected' }).result;
    const { internalProperties = [] } = this.ask('Runtime.getProperties', { objectId, ownProperties: true });
    const internal = (name: string) =>
      internalProperties.find((internalProperty) => internalProperty.name === name)?.value;
    if (!this.ownScripts.has(internal('[[FunctionLocation]]')?.value.scriptId ?? '')) return undefined;
    // The debugger only has a handle on the scopes. This call hands the real object back through the global.
    const functionDeclaration = 'function () { globalThis.inspected = this; }';
    this.ask('Runtime.callFunctionOn', { objectId: internal('[[Scopes]]')!.objectId, functionDeclaration });
    const scopes = Array.from(passed.inspected as Scopes).filter(({ description }) => description !== 'Global');
    return (name) => {
      const scope = scopes.find(({ object }) => Object.hasOwn(object, name));
      return scope && { value: scope.object[name] };
    };
  }

  close(): void {
    this.session.disconnect();
  }

  /** A session in the same thread answers at once. */
  private ask(method: string, params: object = {}): Answer {
    let answer: Answer | undefined;
    this.session.post(method, params, (error, result) => (answer = error ? undefined : (result as Answer)));
    if (!answer) throw new Error(`The inspector did not answer ${method}.`);
    return answer;
  }
}

interface Remote {
  readonly objectId: string;
  readonly value: { readonly scriptId: string };
}

interface Answer {
  readonly result: Remote;
  readonly internalProperties?: readonly { readonly name: string; readonly value: Remote }[];
}
