// Package requestparts has what several areas show of requests from home and their codes.
package requestparts
