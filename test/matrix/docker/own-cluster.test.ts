import { ownCluster } from '../../suites/own-cluster.ts';

ownCluster('docker');
