import type { KeyObject } from 'node:crypto';
import { orThrow } from '@jointly/kernel';
import { unwrap, wrap } from '../gcm';
import type { SharedFiles } from './shared-folder';

/** All files have this size in bytes, so that it does not show how much they contain. */
const fileBytes = 7 * 1_048_576;

/** Encrypted values that are kept beside the log until they are opened together, such as the bids of a tender. */
export class SealedFiles<Value extends object> {
  /** The finished or running call of `touch`, by the name of the file. */
  private readonly touched = new Map<string, Promise<void>>();

  constructor(
    private readonly files: SharedFiles,
    private readonly key: KeyObject,
  ) {}

  /**
   * Creates a file with an empty value, unless it exists. Files are created before there is anything to keep in them,
   * so that a lost file is not taken for an empty one.
   */
  make(name: string): Promise<void> {
    return this.files.change(name, (before) => before ?? this.seal(name, {}));
  }

  has(name: string): Promise<boolean> {
    return this.files.has(name);
  }

  /**
   * Changes the value in a file, and resolves once it is stored. A file is written again even if nothing changes.
   * @throws Error if the file is lost
   */
  change(name: string, change: (value: Value) => Value = (value) => value): Promise<void> {
    return this.files.change(name, (before) => this.seal(name, change(this.unseal(name, before))));
  }

  /**
   * Writes a file again as it is, so that nobody can see from outside whether it was changed or only read. If the store
   * keeps all versions of a file, each write takes up room. A process then does this only once for each file.
   * @throws Error if the file is lost
   */
  touch(name: string): Promise<void> {
    if (!this.files.keepsVersions) return this.change(name);
    const touching =
      this.touched.get(name) ??
      this.change(name).catch((error: unknown) => {
        this.touched.delete(name);
        throw error;
      });
    this.touched.set(name, touching);
    return touching;
  }

  /**
   * Returns the value in a file once it need not stay secret. The file is also written again, in case another server
   * is changing it at this moment. Either that server's change comes first and is included here, or that server has to
   * run its `change` function again, which can then refuse.
   * @throws Error if the file is lost
   */
  async open(name: string): Promise<Value> {
    let content: Value | undefined;
    await this.change(name, (value) => {
      content = value;
      return value;
    });
    return orThrow(content, `the content of the sealed file ${name}`);
  }

  remove(name: string): Promise<void> {
    this.touched.delete(name);
    return this.files.remove(name);
  }

  private unseal(name: string, sealed: Buffer | undefined): Value {
    if (!sealed) throw new Error(`The sealed file ${name} is lost.`);
    return JSON.parse(unwrap(this.key, sealed, name).toString()) as Value;
  }

  private seal(name: string, value: object): Buffer {
    const text = Buffer.from(JSON.stringify(value));
    return wrap(this.key, Buffer.concat([text, Buffer.alloc(fileBytes - text.length, ' ')]), name);
  }
}
