import { readTable } from './sheets.fixture';
import { workbook } from './workbook.fixture';

it('A workbook is refused as TOO_LARGE before unpacking if it would unpack to more than 100 MB', async () => {
  const packed = workbook(['<row r="1"/>'], { 'xl/more.xml': new Uint8Array(101 * 2 ** 20) });
  expect(packed.length).toBeLessThan(2 ** 20);
  await expect(readTable(packed)).rejects.toMatchObject({ reason: 'TOO_LARGE' });
});
