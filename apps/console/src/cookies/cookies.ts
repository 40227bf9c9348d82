/**
 * Returns the value of a cookie that the browser sent. `name` goes into a regular expression unescaped, so it must have
 * no special characters.
 */
export const readCookie = (headers: Headers, name: string): string | undefined =>
  headers.get('cookie')?.match(`(?:^|;\\s*)${name}=([^;]+)`)?.[1];

/** Adds a header that sets the cookie to the response, and returns that response. */
export function withCookie(answer: Response, cookie: string): Response {
  answer.headers.append('set-cookie', cookie);
  return answer;
}
