import { workerData } from 'node:worker_threads';
import { answerFromThread } from '@jointly/tables';
import { AmbiguousList } from './list';
import { readBankList } from './read-list';
import type { ListOrQuestion, ListToRead } from './thread';

const { text, books, answers } = workerData as ListToRead;

void answerFromThread(
  readBankList(text, books, answers).catch((error: unknown): ListOrQuestion => {
    if (error instanceof AmbiguousList) return { question: error.question, example: error.example };
    throw error;
  }),
);
