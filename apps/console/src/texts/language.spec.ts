import { translatorFor } from '@jointly/languages';
import { chooseLanguage } from './language';

const headers = (accept: string, cookie = ''): Headers => new Headers({ 'accept-language': accept, cookie });

describe('The console speaks', () => {
  it('the language that somebody chose, else the first that their browser asks for, else English', () => {
    expect(chooseLanguage(headers('fr-SN,fr;q=0.9,en;q=0.8'))).toBe('fr');
    expect(chooseLanguage(headers('fr', 'language=es; written=x'))).toBe('es');
    expect(chooseLanguage(headers('am, ti'))).toBe('en');
  });

  it('a refusal with its figures, and as the API says it where there is no sentence', () => {
    const values = [{ name: 'most', text: '50 kg' }];
    const texts = translatorFor('es').refusal;
    expect(texts({ code: 'QUANTITY_TOO_LARGE', message: '', values })).toBe('Un miembro toma 50 kg como máximo.');
    expect(texts({ code: 'UNHEARD_OF', message: 'Something new.' })).toBe('Something new.');
  });
});
