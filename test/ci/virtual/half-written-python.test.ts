import { halfWrittenOnOtherTracks } from '../../suites/half-written-tracks.ts';

halfWrittenOnOtherTracks('py');
