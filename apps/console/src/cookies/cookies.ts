/** The value of a cookie that the browser sent. Its name has no characters that mean something in a pattern. */
export const readCookie = (headers: Headers, name: string): string | undefined =>
  headers.get('cookie')?.match(`(?:^|;\\s*)${name}=([^;]+)`)?.[1];

/** The same answer, which also sets this cookie. */
export function withCookie(answer: Response, cookie: string): Response {
  answer.headers.append('set-cookie', cookie);
  return answer;
}
