import { testAssociation } from '@jointly/domain/testing';
import { resultsFormulaVersion } from '@jointly/indicators';
import { periodLine, readPeriod, type ShownPeriod } from './line';

it('A period that release 0.6 or 0.7 exported is read with the results of that release, and an older one is not read', () => {
  const line = periodLine(testAssociation, { opening: {}, figures: {} } as ShownPeriod);
  const versions = [line.formula, 47, 46, 45].map(
    (formula) => readPeriod({ ...line, formula })?.opening.resultsVersion,
  );
  expect(versions).toEqual([resultsFormulaVersion, 6, 5, undefined]);
  // Whoever changes the formula has to check that the opening values of these releases still fit.
  expect(line.formula).toBe(48);
});
