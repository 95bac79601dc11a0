// Package requestparts has what several areas show of requests from the public and their access codes.
package requestparts
