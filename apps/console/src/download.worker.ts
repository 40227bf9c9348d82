import { parentPort, workerData } from 'node:worker_threads';
import { writeFile } from './download';

void writeFile(...(workerData as Parameters<typeof writeFile>)).then((file) => parentPort!.postMessage(file));
