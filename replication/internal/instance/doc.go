// Package instance keeps the facts from which package participation decides, and stores the lasting ones in the file
// "instance". An instance is a node under one Raft id: a restore or a rejoin begins the next.
package instance
