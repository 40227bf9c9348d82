import { isRepeat } from './doubts';

const first = { day: '2027-01-18', reference: 'Slip 7', paper: 'abc' };
const second = { day: '2027-02-18', reference: 'Slip 8', paper: 'def' };

describe('A money entry with the same party and amount as an earlier entry', () => {
  it.each([
    ['day', { day: first.day }],
    ['reference, however it is written', { reference: ' slip-7' }],
    ['paper', { paper: first.paper }],
  ])('counts as a duplicate if it also has the same %s', (_, same) => {
    expect([isRepeat({ ...second, ...same }, first), isRepeat(second, first)]).toEqual([true, false]);
  });

  it('does not count as a duplicate merely because both lack a reference and an attached document', () => {
    expect(isRepeat({ day: second.day, reference: '–' }, { day: first.day, reference: '–' })).toBe(false);
  });

  it('needs the same day and text to count as a duplicate when both were imported from bank statements', () => {
    const row = { ...first, isFromList: true };
    const others = [row, { ...row, day: second.day }, { ...row, reference: second.reference }];
    expect(others.map((entry) => isRepeat(entry, row))).toEqual([true, false, false]);
  });
});
