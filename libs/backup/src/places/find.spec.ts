import { openPlace } from './find';

describe('the address of a bucket', () => {
  it.each(['a%2Fb%2Bc', 'a/b+c', 'a#b?c'])(
    'may contain the secret %s, and is displayed without the secret',
    (secret) => {
      const { shown } = openPlace(`https://key:${secret}@s3.example.org/bucket/folder?region=eu`);
      expect(shown).toBe('https://s3.example.org/bucket/folder/');
    },
  );

  it.each(['s3://bucket/folder', 'http://key:hidden@s3.example.org/bucket', 'https://s3.example.org/bucket'])(
    'is refused if it is written as %s, and not taken for a folder',
    (address) => expect(() => openPlace(address)).toThrow(/^Write a bucket as [^ ]+ id>\S+$/),
  );
});
