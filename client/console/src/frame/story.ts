// One line of a StoryLine.
export interface Beat {
  title: string;
  /** A sentence below the title. */
  detail?: string;
  /** What a user wrote, such as a reason. */
  quote?: string;
  /** The organisation that acted, or whose turn it is. */
  party?: string;
  /** When it happened, or for what is still to come, the deadline. */
  ms?: string | number;
  /** `done` is the default. `now` is the step that everybody waits for. */
  state?: 'done' | 'failed' | 'now' | 'later';
}
