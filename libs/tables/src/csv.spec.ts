import * as fc from 'fast-check';
import { writeCsvRow } from './csv';
import { rowsOfText } from './text';

const pieces = ["'", "'", '"', '=', '+', '-', '@', '€', '90', 's', 'é', ' ', ',', ';', '|', '\t', '\n'];
const anyText = fc.array(fc.constantFrom(...pieces), { maxLength: 5 }).map((parts) => parts.join('').trim());

describe('A CSV file', () => {
  it.each(['.', ','])('is read as it was written, with the decimal mark "%s"', async (decimalMark) => {
    const readsBack = fc.property(fc.array(anyText, { minLength: 1 }), anyText, (names, cluster) => {
      const rows = [['Name', 'Cluster', 'Village'], ...names.map((name) => [name, cluster, 'Dorze'])];
      const text = rows.map((row) => writeCsvRow(row, decimalMark)).join('');
      expect(rowsOfText(text)).toEqual([...rows, ['']]);
    });
    await fc.assert(readsBack, { seed: 1, numRuns: 1_000 });
  });

  it('has an added apostrophe only before a formula, or before an apostrophe that would be lost', () => {
    expect(writeCsvRow(['=A1', '0911', "'t Hoekje", "'90s"], '.')).toBe("'=A1,0911,'t Hoekje,''90s\r\n");
  });

  it('keeps its separator if quoted cells have another one, and so does one bare cell', () => {
    expect(rowsOfText('Name,Payer\nA; B,Elm\nOak,"C; D"\nAsh,"C; D"')[0]).toEqual(['Name', 'Payer']);
  });

  it('loses the apostrophe by which a spreadsheet or an earlier version kept a cell as text', () => {
    expect(rowsOfText("Elm,'0911,'+251,'=A1")).toEqual([['Elm', '0911', '+251', '=A1']]);
  });
});
