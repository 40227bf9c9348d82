/**
 * Keeps a value for each request, like a `WeakMap`. A `WeakMap` holds its values through the quick collections of
 * garbage, so all that a request has read would move to the old heap. Here the context itself holds the value. The
 * property is not enumerable, so a copy of the context begins without it.
 */
export class PerRequest<Value> {
  private readonly key = Symbol('per request');

  get(context: object): Value | undefined {
    return Reflect.get(context, this.key) as Value | undefined;
  }

  set(context: object, value: Value): void {
    Object.defineProperty(context, this.key, { value, configurable: true });
  }

  delete(context: object): void {
    Reflect.deleteProperty(context, this.key);
  }
}
