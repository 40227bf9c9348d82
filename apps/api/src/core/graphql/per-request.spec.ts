import { PerRequest } from './per-request';

describe('a value that is kept for a request', () => {
  it('is found neither in a copy of the context nor under another name', () => {
    const context = { association: 'kaffa' };
    const readers = new PerRequest<string>();
    readers.set(context, 'Hawi');
    expect(readers.get(context)).toBe('Hawi');
    expect(readers.get({ ...context, association: 'sidama' })).toBeUndefined();
    expect(new PerRequest().get(context)).toBeUndefined();
  });

  it('can be forgotten and set again', () => {
    const context = {};
    const readers = new PerRequest<string>();
    readers.set(context, 'before');
    readers.delete(context);
    expect(readers.get(context)).toBeUndefined();
    readers.set(context, 'after');
    expect(readers.get(context)).toBe('after');
  });
});
