import { delimiter, join, win32 } from 'node:path';
import { compact } from 'es-toolkit';

const onPath = ['chromium-headless-shell', 'chromium', 'chromium-browser', 'google-chrome', 'microsoft-edge'];
const onMac = ['Google Chrome', 'Chromium', 'Microsoft Edge'];
const onWindows = ['Google/Chrome/Application/chrome.exe', 'Microsoft/Edge/Application/msedge.exe'];

/** Lists where installers put Chromium, Chrome and Edge. */
export function listBrowserPlaces(environment: NodeJS.ProcessEnv): string[] {
  const pathFolders = environment['PATH']?.split(delimiter) ?? [];
  const windowsFolders = compact(
    ['ProgramFiles', 'ProgramFiles(x86)', 'LOCALAPPDATA'].map((name) => environment[name]),
  );
  return [
    ...pathFolders.flatMap((folder) => onPath.map((name) => join(folder, name))),
    ...onMac.map((name) => `/Applications/${name}.app/Contents/MacOS/${name}`),
    ...onWindows.flatMap((program) => windowsFolders.map((folder) => win32.join(folder, program))),
  ];
}
