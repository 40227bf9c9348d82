import { listBrowserPlaces } from './browser-places';

it.each([
  ['ProgramFiles', 'C:\\Program Files', '\\Google\\Chrome\\Application\\chrome.exe'],
  ['LOCALAPPDATA', 'C:\\Users\\Hawi\\AppData\\Local', '\\Google\\Chrome\\Application\\chrome.exe'],
  ['ProgramFiles(x86)', 'D:\\Program Files (x86)', '\\Microsoft\\Edge\\Application\\msedge.exe'],
])('On Windows, tests look for a browser in %s', (variable, folder, program) => {
  expect(listBrowserPlaces({ [variable]: folder })).toContain(folder + program);
});
