import { readLanguageFile } from './files';
import { Messages } from './messages';

const say = (language: string, message: string, name: string) =>
  new Messages(language, { key: message }).format('key', { name });

it.each([
  ['fr', 'Facture de {name}', 'Anna', 'Facture d’Anna'],
  ['fr', 'De {name}, avant que {name} paie', 'Émile', 'D’Émile, avant qu’Émile paie'],
  ['fr', 'Facture de {name}', 'Hana', 'Facture de Hana'],
  ['fr', 'Solde {name}', 'Anna', 'Solde Anna'],
  ['fr', 'Facture de {name}', 'Jardin de Anna', 'Facture de Jardin de Anna'],
  ['es', 'Ana y {name}', 'Inés', 'Ana e Inés'],
  ['es', 'Ana y {name}', 'Hierro', 'Ana y Hierro'],
  ['es', 'Ana o {name}', 'Óscar', 'Ana u Óscar'],
  ['en', 'Tour de {name}', 'Anna', 'Tour de Anna'],
])('In the language %s, the message "%s" with the name %s is written as "%s"', (language, message, name, sentence) => {
  expect(say(language, message, name)).toBe(sentence);
});

it('No French text puts « de » or « que » before a name with a vowel', () => {
  const texts = readLanguageFile('fr');
  const messages = new Messages('fr', texts);
  const values = new Proxy({}, { has: () => true, get: () => 'Anna' });
  const sentences = Object.keys(texts).map((key) => String(messages.tryFormat(key, values)));
  expect(sentences.filter((sentence) => sentence.includes('d’Anna')).length).toBeGreaterThan(200);
  expect(sentences.filter((sentence) => /(^| )(de|que) Anna/i.test(sentence))).toEqual([]);
});
