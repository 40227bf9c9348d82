import { translatorFor } from '@jointly/languages';
import { tellApart } from './tell-apart';

const t = translatorFor('en');
const maria = { name: 'María López', phone: '+50588001123' };

describe('tellApart distinguishes people with the same name', () => {
  it('by the member that they speak for, and the last digits of their phone number', () => {
    expect(tellApart(t, maria, [{ name: 'Mill of Ambo', memberNumber: null }])).toBe('Mill of Ambo, …123');
  });

  it('by the member number where the member has their name', () => {
    expect(tellApart(t, maria, [{ name: 'María López', memberNumber: '12' }])).toBe('Member number 12');
  });

  it('by the last digits of their phone number if they speak for no member', () => {
    expect(tellApart(t, maria, [])).toBe('…123');
  });
});
