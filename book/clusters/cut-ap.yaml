session: 3
settings: { MODE: ap }
begin: 1200
end: 6500
actions:
  - '600 call node1 PUT /balance {"value": 100}'
  - 1500 isolate node1
  - '1600 call node1 PUT /balance {"value": 80}'
  - 2700 call node3 GET /balance
  - '3800 call node3 PUT /balance {"value": 70}'
  - 5300 heal
picture: 5200
requests:
  Write: 'PUT /balance {"value": #}'
  Read: GET /balance
question: >-
  `node1` will be cut off, and Mara writes 80 to it. Then Jon reads the balance from `node3`, and writes 70 there. What
  does he read? And what's the balance once the network has healed: 80, 70, or the 50 that's really left?
caption: >-
  Both sides wait for the owners that they can't reach, and after a second, they go ahead without them. Mara gets a 200,
  but Jon still reads 100, and his write gets a 200, too. Now there are two different balances, and both have version 2.
  Once the network has healed, the owners compare their copies, and the later write wins: 70.
