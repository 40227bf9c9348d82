import { reportMissing } from './missing';

afterEach(() => jest.restoreAllMocks());

describe('A check whose program is missing', () => {
  it.each([{ CI: 'true' }, { CI: 'true', CI_EXCUSED: 'nginx, chromium-driver' }])('fails with %j', (settings) => {
    expect(() => reportMissing('chromium', 'printing', settings)).toThrow('add "chromium" to CI_EXCUSED');
  });

  it.each([{}, { CI: 'true', CI_EXCUSED: 'nginx, chromium' }])('is skipped with %j, and says so', (settings) => {
    const write = jest.spyOn(process.stderr, 'write').mockReturnValue(true);
    reportMissing('chromium', 'printing', settings);
    expect(write).toHaveBeenCalledWith('Skipped, since this machine lacks chromium: printing\n');
  });
});
