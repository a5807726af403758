// The drawings that a report's elements name in data-view.
import { besideView } from './beside.js';
import { clocksView, hasNoClocks } from './clocks.js';
import { clusterView } from './cluster.js';
import { messagesView } from './messages.js';
import { hasNoLog, logView } from './nodelog.js';
import { hasNoState, stateView } from './state.js';
import { timelineView } from './timeline.js';
import { transcriptView } from './transcript.js';
import { whatIfView } from './whatif.js';

export const VIEWS = {
  'beside': besideView,
  'clocks': clocksView,
  'cluster': clusterView,
  'messages': messagesView,
  'log': logView,
  'state': stateView,
  'timeline': timelineView,
  'transcript': transcriptView,
  'what-if': whatIfView
};

/** Whether a film has nothing for a view. */
export const IS_EMPTY = { 'clocks': hasNoClocks, 'log': hasNoLog, 'state': hasNoState };
