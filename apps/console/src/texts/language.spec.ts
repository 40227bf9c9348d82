import { translatorFor } from '@jointly/languages';
import { chooseLanguage } from './language';

const headers = (accept: string, cookie = ''): Headers => new Headers({ 'accept-language': accept, cookie });

describe('The language of the console', () => {
  it('is the chosen one, else the first that the browser asks for, else English', () => {
    expect(chooseLanguage(headers('fr-SN,fr;q=0.9,en;q=0.8'))).toBe('fr');
    expect(chooseLanguage(headers('fr', 'language=es; written=x'))).toBe('es');
    expect(chooseLanguage(headers('am, ti'))).toBe('en');
  });

  it('is used for refusal messages, which fall back to the API’s text if there is no translation', () => {
    const values = [{ name: 'most', text: '50 kg' }];
    const texts = translatorFor('es').refusal;
    expect(texts({ code: 'QUANTITY_TOO_LARGE', message: '', values })).toBe(
      'Cada miembro puede pedir 50 kg como máximo. Escriba una cantidad menor.',
    );
    expect(texts({ code: 'UNHEARD_OF', message: 'Something new.' })).toBe('Something new.');
  });
});
