import { pickBy } from 'es-toolkit';
import { languageTags, readBasicTexts, readLanguageFile } from './files';

test.each([...languageTags()])(
  'The name, locale and units of %s are read as they are in the whole file',
  (language) => {
    const expected = pickBy(readLanguageFile(language), (_text, key) => /^(language|unit)\.\w+$/.test(key));
    expect(Object.entries(readBasicTexts(language))).toEqual(Object.entries(expected));
  },
);
