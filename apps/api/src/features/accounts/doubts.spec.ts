import { isRepeat } from './doubts';

const first = { day: '2027-01-18', reference: 'Slip 7', paper: 'abc' };
const second = { day: '2027-02-18', reference: 'Slip 8', paper: 'def' };

describe('An entry with the party and the amount of another', () => {
  it.each([
    ['day', { day: first.day }],
    ['reference, however it is written', { reference: ' slip-7' }],
    ['paper', { paper: first.paper }],
  ])('repeats it if it has the same %s', (_, same) => {
    expect([isRepeat({ ...second, ...same }, first), isRepeat(second, first)]).toEqual([true, false]);
  });

  it('is no repeat if the two only share the lack of a reference and a paper', () => {
    expect(isRepeat({ day: second.day, reference: '–' }, { day: first.day, reference: '–' })).toBe(false);
  });

  it('needs both the same day and the same text to be a repeat, if both come from bank statements', () => {
    const row = { ...first, isFromList: true };
    const others = [row, { ...row, day: second.day }, { ...row, reference: second.reference }];
    expect(others.map((entry) => isRepeat(entry, row))).toEqual([true, false, false]);
  });
});
