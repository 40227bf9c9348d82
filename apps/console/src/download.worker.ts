import { parentPort, workerData } from 'node:worker_threads';
import { writeWorkbook, type Sheet } from './download';

void writeWorkbook(workerData as Sheet).then((file) => parentPort!.postMessage(file));
