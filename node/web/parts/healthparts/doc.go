// Package healthparts has what several areas show of the node's health and readiness.
package healthparts
