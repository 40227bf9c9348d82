import { compareRow } from './beside';

test('A bench’s rows are compared with the other checkout’s rows of the same name, in their order', () => {
  const theirs = ['| billing | 4,600 ms | |', '| heap | 100 MB | |', '| heap | 200 MB | |'];
  const ours = ['| bill | 1 s | |', '| billing | 1,150 ms | |', '| heap | 50 MB | |', '| heap | 220 MB | |'];
  expect(ours.map((row) => compareRow(row, theirs))).toEqual([
    '| bill | 1 s | |',
    '| billing | 1,150 ms | (0.25 × the other checkout’s 4,600 ms) |',
    '| heap | 50 MB | (0.50 × the other checkout’s 100 MB) |',
    '| heap | 220 MB | (1.10 × the other checkout’s 200 MB) |',
  ]);
});
