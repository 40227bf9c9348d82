import type { Articles } from '../price-list/price-list';

/**
 * Keeps what was calculated from an unchanging object and a round's articles, until the next full garbage collection.
 * It is for large results that are needed again within moments, and must not stay in memory.
 */
export class BriefCache<Key extends object, Value> {
  private readonly entries = new WeakMap<Key, WeakRef<{ readonly articles: Articles; readonly value: Value }>>();

  get(key: Key, articles: Articles): Value | undefined {
    const entry = this.entries.get(key)?.deref();
    return entry?.articles === articles ? entry.value : undefined;
  }

  keep(key: Key, articles: Articles, value: Value): Value {
    this.entries.set(key, new WeakRef({ articles, value }));
    return value;
  }
}
