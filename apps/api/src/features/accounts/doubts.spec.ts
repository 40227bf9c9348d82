import { isRepeat } from './doubts';

const first = { day: '2027-01-18', reference: 'Slip 7', paper: 'abc' };
const other = { day: '2027-02-18', reference: 'Slip 8', paper: 'def' };

describe('An entry with the party and the amount of another', () => {
  it.each([
    ['day', { day: first.day }],
    ['reference, however it is written', { reference: ' slip-7' }],
    ['paper', { paper: first.paper }],
  ])('repeats it if it has the same %s', (_, same) => {
    expect([isRepeat({ ...other, ...same }, first), isRepeat(other, first)]).toEqual([true, false]);
  });

  it('does not repeat it because both lack a reference and a paper', () => {
    expect(isRepeat({ day: other.day, reference: '–' }, { day: first.day, reference: '–' })).toBe(false);
  });

  it('repeats it only with the same day and text if both are rows of lists', () => {
    const row = { ...first, isFromList: true };
    const others = [row, { ...row, day: other.day }, { ...row, reference: other.reference }];
    expect(others.map((one) => isRepeat(one, row))).toEqual([true, false, false]);
  });
});
