import { translatorFor } from '@jointly/languages';
import { tellApart } from './tell-apart';

const t = translatorFor('en');
const maria = { name: 'María López', phone: '+50588001123' };

describe('tellApart, which labels people of the same name,', () => {
  it('names the member that a person speaks for, and the last digits of their phone number', () => {
    expect(tellApart(t, maria, [{ name: 'Mill of Ambo', memberNumber: null }])).toBe('Mill of Ambo, …123');
  });

  it('gives the member number if the member has the person’s name', () => {
    expect(tellApart(t, maria, [{ name: 'María López', memberNumber: '12' }])).toBe('Member number 12');
  });

  it('gives the last digits of the phone number if the person speaks for no member', () => {
    expect(tellApart(t, maria, [])).toBe('…123');
  });
});
