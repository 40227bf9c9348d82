import { WorkBudget } from './work-budget';

const [almaz, berhanu] = ['almaz', 'berhanu'].map((subject) => ({ issuer: 'urn:test', subject })) as [Who, Who];
type Who = Parameters<WorkBudget['spend']>[0];
const mutation = 500;

describe('a person’s work budget (rate limit)', () => {
  /** How many mutations get through, where somebody tries so many in each second. */
  const written = (perSecond: number, seconds: number): number => {
    let now = 0;
    let through = 0;
    const budget = new WorkBudget(100, () => now);
    for (; now < seconds * 1_000; now += 1_000 / perSecond) {
      try {
        budget.spend(almaz, mutation);
        through++;
      } catch {
        // told to wait
      }
    }
    return through;
  };

  it('allows ten writes a second all day', () => {
    expect(written(10, 86_400)).toBe(864_000);
  });

  it('slows a person who keeps sending 67 writes a second down to 20 a second', () => {
    expect(written(67, 600)).toBeCloseTo(20 * (600 + 60), -1);
  });

  it('still allows API writes after ten large downloads have used up the allowance for console pages', () => {
    const budget = new WorkBudget(100, () => 0);
    for (let download = 0; download < 10; download++) budget.spend(almaz, 600_000, true);
    expect(() => budget.spend(almaz, mutation, true)).toThrow(expect.objectContaining({ code: 'RATE_LIMITED' }));
    budget.spend(almaz, mutation);
  });

  it('does not affect other people, and refills after the time that the refusal names', () => {
    let now = 0;
    const budget = new WorkBudget(100, () => now);
    const spend = (who: Who) => budget.spend(who, 400_000);
    spend(almaz);
    expect(() => spend(almaz)).toThrow(
      expect.objectContaining({ code: 'RATE_LIMITED', extensions: { retryAfter: 20 } }),
    );
    spend(berhanu);
    now = 20_000;
    spend(almaz);
  });
});
